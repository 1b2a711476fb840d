export function withSlashes(path: string): string
export function namesBelow(folder: string): string[]
