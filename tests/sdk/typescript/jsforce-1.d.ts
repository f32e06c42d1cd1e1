// jsforce 1 has no types, and the tests use it like version 3.
declare module 'jsforce-1' {
  import type { Connection } from 'jsforce'
  const jsforce: { Connection: typeof Connection }
  export default jsforce
}
