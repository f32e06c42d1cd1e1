export { default } from '../settings'
