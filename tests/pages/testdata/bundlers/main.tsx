import { createRoot } from 'react-dom/client'
import Settings from './settings'

createRoot(document.body.querySelector('#here') as Element).render(<Settings />)
