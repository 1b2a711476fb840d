import { useFormat } from '@/shared/format/useFormat'

/** The heading over the lines of one organisation: its name, and who has to act for it. */
export function useOwner() {
  const { t } = useFormat()
  return ({ nodeName, owners }: { nodeName: string; owners: string[] }) =>
    `${nodeName} · ${owners.length ? t('coverage.owner', { name: owners.join(t('coverage.and')) }) : t('coverage.noOwner')}`
}
