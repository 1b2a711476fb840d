/** 94.3%, from tenths of a percent; a dash where there was nothing to divide by. */
export const percent = (tenths: number | undefined) =>
  tenths === undefined ? '—' : `${Math.floor(tenths / 10)}.${tenths % 10}%`
