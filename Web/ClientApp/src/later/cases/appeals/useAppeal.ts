import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import { useReadership } from '@/member/cases/useReadership'
import { post } from '@/shared/api/http'
import type { CaseReadership, FileAppeal } from '@/shared/api/schema'

/** An appeal that is being written, and who would read it. */
export function useAppeal(written: () => FileAppeal, known?: CaseReadership) {
  const router = useRouter()

  async function file() {
    const { id } = await post('/api/appeals', { ...written() })
    await router.push(casePath(id))
  }
  return { ...useReadership(written, (it) => post('/api/appeals/preview', it), known), file }
}
