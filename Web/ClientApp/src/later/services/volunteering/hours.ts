export const hoursOf = (minutes: number) => Number((minutes / 60).toFixed(2))
