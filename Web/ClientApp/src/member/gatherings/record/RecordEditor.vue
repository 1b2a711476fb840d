<script setup lang="ts">
import { computed, onUnmounted, shallowRef } from 'vue'
import MinutesExtras from '@/member/gatherings/minutes/MinutesExtras.vue'
import PhotoList from '@/member/gatherings/minutes/PhotoList.vue'
import { useHeldTime } from '@/member/gatherings/minutes/useHeldTime'
import { get, post } from '@/shared/api/http'
import { allPages } from '@/shared/api/pages'
import { RefusedError } from '@/shared/api/refusal'
import type { RecordLine, RecordView } from '@/shared/api/schema'
import type { Brief } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import Pending from '@/shared/pages/Pending.vue'
import AddPhotos from './AddPhotos.vue'
import FieldText from './FieldText.vue'
import RecordAttendance from './RecordAttendance.vue'
import RecordSheet from './RecordSheet.vue'
import { useFields } from './useFields'

/** The working copy of a stored meeting's record. */
const props = defineProps<{ brief: Brief; signed: boolean }>()
const emit = defineEmits<{ saved: [] }>()
/** So often the page looks for what others wrote, and for new speakers and results. */
const REFRESH_MS = 10_000
const { t } = useFormat()
const heldTime = useHeldTime()
const { id } = props.brief
const record = shallowRef<RecordView>()
const people = shallowRef<RecordLine[]>()

const texts = useFields(
  id,
  'record',
  async () => {
    const isFirst = !record.value
    record.value = await get('/api/gatherings/{id}/record', { id })
    if (isFirst && record.value.canMark) void marks.sync()
    return record.value.fields
  },
  () => emit('saved'),
)
// Apart from the texts, because every look at the names is put on record.
const marks = useFields(
  id,
  'marks',
  async () => {
    const pages = await allPages((after) => get('/api/gatherings/{id}/record/marks', { id, after }))
    people.value = pages.flatMap((it) => it.lines)
    return people.value.map((it) => ({ key: `mark/${it.member}`, text: it.mark }))
  },
  () => emit('saved'),
)
const isSaved = computed(() => texts.isSaved.value && marks.isSaved.value)
const photos = computed(() => record.value?.photos.filter((it) => texts.fields.textOf(`photo/${it.media}`)))
const time = computed(() => {
  const { openedAt, opensAt, closedAt } = props.brief
  return heldTime(openedAt ?? opensAt, closedAt, record.value?.own.backfill)
})
const marksNote = computed(() => {
  if (props.signed) return t('minutes.record.marksLater')
  return record.value?.own.backfill ? undefined : t('minutes.record.marksNow')
})

/** Before a signature: throws unless the hub has everything that was typed, and answers the remarks. */
async function flush(): Promise<string> {
  await Promise.all([texts.sync(), marks.save()])
  const unsaved = t('minutes.record.notAllSaved')
  if (!isSaved.value) throw new RefusedError({ rule: 'record.unsaved', zh: unsaved, en: unsaved }, 409)
  return texts.fields.textOf('remarks')
}

/** The remedy for a doubt. It may add a person to the list, or take one out. */
async function mark(member: string, text: string) {
  const key = `mark/${member}`
  marks.fields.type(key, text)
  await marks.save()
  const fault = marks.fields.faultOf?.(key)
  if (fault) {
    marks.forget(key)
    throw new RefusedError(fault, 409)
  }
  await Promise.all([marks.sync(), texts.sync()])
}

async function discard() {
  texts.forget()
  marks.forget()
  await Promise.all([texts.save(), marks.save()])
  await post('/api/gatherings/{id}/record/discard', {}, { id })
}

defineExpose({
  flush,
  discard,
  mark,
  lacks: (key: string) => texts.loaded.value && !texts.fields.textOf(key),
})
useNotice(['gist'], texts.sync, () => id)
void texts.sync()
const timer = setInterval(() => document.hidden || void texts.sync(), REFRESH_MS)
onUnmounted(() => clearInterval(timer))
</script>

<template>
  <Pending v-if="!record || !texts.loaded.value" :refusal="texts.refusal.value" @retry="texts.sync" />
  <div v-else class="stack editor" data-testid="minutes-text">
    <p class="small quiet" role="status" data-testid="record-state" :data-saved="isSaved">
      {{ t(`minutes.record.${!isSaved ? 'saving' : signed && record.correcting ? 'correcting' : 'saved'}`) }}
    </p>
    <RefusalNote :refusal="texts.refusal.value ?? marks.refusal.value" />
    <RecordSheet
      :fields="texts.fields"
      :own="record.own.items"
      :from-table="record.own.backfill?.fromTable"
      :chair="record.own.enteredLater ? undefined : record.own.chairs.join(t('minutes.comma'))"
    >
      <template #time>{{ time }}</template>
      <template #attendance>
        <RecordAttendance
          :fields="marks.fields"
          :people="marks.loaded.value ? people : undefined"
          :counts="record.counts"
          :note="marksNote"
        />
        <RouterLink
          v-if="brief.state === 'open' && brief.mine?.officer"
          class="link"
          :to="`/console/${id}`"
          >{{ t('minutes.record.marksLive') }}</RouterLink
        >
      </template>
      <MinutesExtras :gathering="id" :content="record.own" />
      <slot />
      <section class="stack">
        <h3>{{ t('minutes.photos') }}</h3>
        <PhotoList v-if="photos?.length" v-slot="{ photo }" :gathering="id" :photos="photos">
          <button
            type="button"
            class="button bare slim"
            data-testid="record-photo-remove"
            @click="texts.fields.type(`photo/${photo.media}`, '')"
          >
            {{ t('minutes.record.removePhoto') }}<span class="sr-only">{{ photo.name }}</span>
          </button>
        </PhotoList>
        <AddPhotos :id="id" @added="texts.sync().then(() => emit('saved'))" />
      </section>
      <section class="stack">
        <h3>{{ t('minutes.remarks') }}</h3>
        <FieldText
          :fields="texts.fields"
          name="remarks"
          :label="t('minutes.remarks')"
          :hint="t('minutes.edit.remarksHint')"
          testid="minutes-remarks"
          lines
        />
      </section>
    </RecordSheet>
  </div>
</template>

<style scoped>
@media print {
  .editor {
    display: none;
  }
}
</style>
