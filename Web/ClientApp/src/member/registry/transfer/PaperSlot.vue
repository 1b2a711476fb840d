<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { checkPaper, putPaper, type Paper, type Slot, type TransferPage } from './api'
import { thumbPath } from '@/shared/api/media'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { PICTURE_TYPES } from '@/member/gatherings/room/picture'
import { useUpload } from '@/member/gatherings/room/useUpload'

/** One slot of the dossier: photographed by the member, looked at by an officer. */
const props = defineProps<{ id: string; kind: Slot; paper?: Paper; mayPut: boolean; mayCheck: boolean }>()
const emit = defineEmits<{ changed: [page: TransferPage]; view: [paper: Paper] }>()
const { t } = useFormat()
const upload = useUpload(props.id)
const { progress, fault, uploaded, preview } = upload
const rejecting = ref(false)
const state = computed(() =>
  !props.paper
    ? 'missing'
    : props.paper.accepted === true
      ? 'accepted'
      : props.paper.accepted === false
        ? 'rejected'
        : 'waiting',
)

function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  if (file) void upload.choose(file)
  input.value = ''
}
const { refusal, submit: run } = useCommand(async (work: () => Promise<TransferPage>) => {
  emit('changed', await work())
})
watch(uploaded, async (it) => {
  if (!it) return
  await run(() => putPaper(props.id, props.kind, it.media))
  upload.clear()
})
const reject = async (why: string) => emit('changed', await checkPaper(props.id, props.kind, false, why))
</script>

<template>
  <li class="slot" :data-testid="`paper-${kind}`" :data-state="state">
    <button
      v-if="paper"
      type="button"
      class="thumb"
      :aria-label="t('transfer.paper.open', { name: t(`transfer.slot.${kind}`) })"
      @click="emit('view', paper)"
    >
      <img :src="thumbPath(paper.media)" alt="" />
    </button>
    <span v-else class="thumb empty" aria-hidden="true"><Icon name="picture" /></span>
    <div class="body">
      <p class="spread">
        <b>{{ t(`transfer.slot.${kind}`) }}</b>
        <span class="tag" :class="{ pine: state === 'accepted', ochre: state === 'rejected' }">{{
          t(`transfer.paper.${state}`)
        }}</span>
      </p>
      <p v-if="paper?.why" class="small">{{ paper.why }}</p>
      <p v-if="paper?.checkedName && state === 'accepted'" class="small quiet">
        {{ t('transfer.paper.by', { name: paper.checkedName }) }}
      </p>
      <div class="row">
        <label v-if="mayPut && state !== 'accepted'" class="button slim file">
          <Icon name="picture" />{{
            preview && !uploaded
              ? t('room.uploading', { n: Math.round(progress * 100) })
              : t(paper ? 'transfer.paper.again' : 'transfer.paper.take')
          }}
          <input
            type="file"
            class="sr-only"
            capture="environment"
            :accept="PICTURE_TYPES.join()"
            :data-testid="`paper-file-${kind}`"
            @change="chosen"
          />
        </label>
        <template v-if="mayCheck && paper && state !== 'accepted'">
          <button
            type="button"
            class="button slim"
            :data-testid="`paper-accept-${kind}`"
            @click="run(() => checkPaper(id, kind, true, ''))"
          >
            <Icon name="check" />{{ t('transfer.paper.accept') }}
          </button>
          <button
            v-if="state === 'waiting'"
            type="button"
            class="button slim"
            :data-testid="`paper-reject-${kind}`"
            @click="rejecting = true"
          >
            {{ t('transfer.paper.reject') }}
          </button>
        </template>
      </div>
      <p v-if="fault" class="small" role="alert">{{ t(fault) }}</p>
      <RefusalNote :refusal="refusal ?? upload.refusal.value" />
    </div>
    <ConfirmSheet
      v-if="rejecting"
      :title="t('transfer.paper.reject')"
      :ask="t('transfer.paper.why')"
      limit="CheckPaper.why"
      :confirm="t('transfer.paper.reject')"
      :run="reject"
      @close="rejecting = false"
    />
  </li>
</template>

<style scoped>
.slot {
  display: grid;
  grid-template-columns: 64px minmax(0, 1fr);
  gap: 12px;
}
.thumb {
  width: 64px;
  height: 64px;
  padding: 0;
  border: 1px solid var(--line);
  border-radius: var(--r-m);
  overflow: hidden;
  background: var(--sunken);
}
.thumb img {
  width: 100%;
  height: 100%;
  object-fit: cover;
}
.empty {
  display: grid;
  place-items: center;
  color: var(--ink-2);
  border-style: dashed;
}
.body {
  display: grid;
  gap: 6px;
}
.file {
  position: relative;
}
.file:focus-within {
  outline: 3px solid var(--indigo);
}
</style>
