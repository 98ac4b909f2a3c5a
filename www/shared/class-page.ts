/** The name of the `<meta>` element that a server with rooms adds to the page. */
export const HOSTS_CLASSES = 'dynamo-playground-classes';
