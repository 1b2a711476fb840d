export function splitOffIds(): { document: object; idPaths: Record<string, string> }
