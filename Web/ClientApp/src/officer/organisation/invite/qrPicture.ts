import qrcode from 'qrcode-generator'

const MODULE = 14
/** Blank modules around the code, as the standard asks. */
const QUIET = 4
const LINE = 44

/** Saves a QR code with lines of text below it as a picture, which is what a group chat takes. */
export function saveQrPicture(address: string, lines: string[], name: string): void {
  const code = qrcode(0, 'M')
  code.addData(address)
  code.make()
  const size = code.getModuleCount()
  const canvas = document.createElement('canvas')
  canvas.width = (size + 2 * QUIET) * MODULE
  canvas.height = canvas.width + lines.length * LINE
  const pen = canvas.getContext('2d')!
  pen.fillStyle = '#fff'
  pen.fillRect(0, 0, canvas.width, canvas.height)
  pen.fillStyle = '#000'
  for (let row = 0; row < size; row++)
    for (let column = 0; column < size; column++)
      if (code.isDark(row, column))
        pen.fillRect((column + QUIET) * MODULE, (row + QUIET) * MODULE, MODULE, MODULE)
  pen.font = `28px ${getComputedStyle(document.body).fontFamily}`
  pen.textAlign = 'center'
  lines.forEach((line, nth) =>
    pen.fillText(line, canvas.width / 2, canvas.width + nth * LINE, canvas.width - LINE),
  )
  Object.assign(document.createElement('a'), {
    href: canvas.toDataURL('image/png'),
    download: `${name}.png`,
  }).click()
}
