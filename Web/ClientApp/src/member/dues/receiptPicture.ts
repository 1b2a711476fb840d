const [WIDTH, MARGIN, LINE, VALUE_LEFT] = [900, 64, 60, 380]
const FONT = '30px system-ui, sans-serif'

function wrap(pen: CanvasRenderingContext2D, text: string): string[] {
  const lines = ['']
  for (const character of text) {
    if (pen.measureText(lines.at(-1) + character).width > WIDTH - MARGIN - VALUE_LEFT) lines.push('')
    lines[lines.length - 1] += character
  }
  return lines
}

/** Draws a receipt on the device and returns it as a PNG data address. Like a print, it ignores the dark theme. */
export function receiptPicture(title: string, total: string, rows: [label: string, value: string][]): string {
  const canvas = document.createElement('canvas')
  const pen = canvas.getContext('2d')!
  pen.font = FONT
  const lines = rows.flatMap(([label, value]) =>
    wrap(pen, value).map((part, nth) => [nth ? '' : label, part] as const),
  )
  canvas.width = WIDTH
  canvas.height = (lines.length + 5) * LINE + MARGIN / 2
  pen.fillStyle = 'white'
  pen.fillRect(0, 0, canvas.width, canvas.height)

  pen.fillStyle = 'black'
  pen.font = '600 72px system-ui, sans-serif'
  pen.fillText(total, MARGIN, 3 * LINE)
  pen.font = FONT
  pen.fillText(title, MARGIN, 1.5 * LINE)
  pen.fillRect(MARGIN, 3.75 * LINE, WIDTH - 2 * MARGIN, 1)
  lines.forEach(([label, value], nth) => {
    pen.fillStyle = 'dimgray'
    pen.fillText(label, MARGIN, (nth + 5) * LINE, VALUE_LEFT - 1.25 * MARGIN)
    pen.fillStyle = 'black'
    pen.fillText(value, VALUE_LEFT, (nth + 5) * LINE)
  })
  return canvas.toDataURL('image/png')
}
