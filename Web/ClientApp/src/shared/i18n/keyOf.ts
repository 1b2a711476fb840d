/** `sign-in` is `signIn` in keys. */
export const keyOf = (folder: string) => folder.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())
