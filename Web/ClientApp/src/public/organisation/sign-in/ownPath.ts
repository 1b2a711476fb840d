/** Where to go after signing in: only a path of the hub, whoever wrote the link. */
export const ownPath = (to: unknown) => (typeof to === 'string' && /^\/(?![/\\])/.test(to) ? to : '/')
