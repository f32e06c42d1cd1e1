// The build renders the page to a file, which the browser hydrates.
export default { output: 'export' }
