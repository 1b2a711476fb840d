import { faultOf } from '@/member/gatherings/room/picture'
import { preparePicture } from '@/member/gatherings/room/preparePicture'
import { uploadClip, uploadFile, uploadPicture } from '@/shared/api/media'
import { RefusedError } from '@/shared/api/refusal'
import { LIMITS, type Refusal } from '@/shared/api/wire'
import { isConsultation } from '@/shared/live/ids'
import type { Draft } from '@/shared/live/outbox'

/** A consultation takes a video as any other file. */
export const goesAsVideo = (room: string, file: File) =>
  !isConsultation(room) && (/^video\/(mp4|quicktime)/.test(file.type) || /\.(mp4|m4v|mov)$/i.test(file.name))
export const isTooBig = (room: string, file: File) =>
  file.size > (goesAsVideo(room, file) ? LIMITS.videoBytes : LIMITS.fileBytes)

/** Uploads a picture or video so that it is shown. Anything else goes as a file, as does one that the hub cannot show. */
export async function attach(
  room: string,
  file: File,
  progress: (share: number) => void,
): Promise<{ content: Partial<Draft>; whyFile?: Refusal }> {
  let whyFile: Refusal | undefined
  try {
    // The hub measures the length: this browser may be unable to play it.
    if (goesAsVideo(room, file)) return { content: { clip: await uploadClip(room, 'video', file, progress) } }
    const made = faultOf(file) ? undefined : await preparePicture(file).catch(() => undefined)
    if (made) return { content: { picture: await uploadPicture(room, made, progress) } }
  } catch (error) {
    if (
      !(error instanceof RefusedError) ||
      ![413, 415].includes(error.status) ||
      file.size > LIMITS.fileBytes
    )
      throw error
    whyFile = error.refusal
  }
  return { content: { file: await uploadFile(room, file, progress) }, whyFile }
}
