export const MAX_SECONDS = 300
export const MAX_BYTES = 200 * 1024 * 1024

export const lessonPath = (id: string) => `/study/lessons/${id}`

/** Such as 3:07. */
export const lengthOf = (seconds: number) =>
  `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`
