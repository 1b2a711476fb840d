<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { RecordDoubt } from '@/shared/api/schema'
import { type Brief, type Minutes } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { isLife } from './forYear'
import PickMessages from './PickMessages.vue'
import RecordDoubts from './RecordDoubts.vue'
import ServedDuties from './ServedDuties.vue'

/** Signs a draft, or amends what is signed: an amendment names its reason and becomes a version of its own. */
const props = defineProps<{
  brief: Brief
  minutes: Minutes
  /** What the duties are proposed from. */
  wording: string
  /** Stores what is still being typed into the record, and answers its remarks. */
  flush: () => Promise<string> | undefined
  /** The signature is refused if the record has any other. */
  doubts: RecordDoubt[]
  reload: () => Promise<unknown>
}>()
const emit = defineEmits<{ saved: [] }>()
const { t } = useFormat()
const signed = computed(() => !!props.minutes.signedAt)
const messages = ref(props.minutes.quotes.map((it) => it.seq))
const duties = ref<string[]>()
const kind = ref(props.brief.type)
const forYear = ref<number>()
const asking = ref(false)

async function save(reason: string) {
  const seen = props.doubts.map((it) => it.key)
  const remarks = (await props.flush()) ?? props.minutes.remarks
  await post(
    '/api/gatherings/{id}/minutes',
    {
      version: props.minutes.version,
      remarks,
      reason: reason || undefined,
      messages: messages.value,
      duties: duties.value,
      type: kind.value,
      forYear: forYear.value,
      seen,
    },
    { id: props.brief.id },
  ).catch(async (error: unknown) => {
    if (refusalOf(error).rule === 'record.doubts') await props.reload()
    throw error
  })
  emit('saved')
}

// Who took them up from the desk came to sign: they are not asked again, and return there.
const [route, router] = [useRoute(), useRouter()]
const atOnce = computed(() => !signed.value && 'sign' in route.query)
const { busy, refusal, submit } = useCommand(() => save('').then(() => router.replace('/org')))
</script>

<template>
  <section class="stack">
    <ServedDuties
      :key="wording"
      v-model:duties="duties"
      v-model:kind="kind"
      v-model:for-year="forYear"
      :brief="brief"
      :signed="signed"
    />
    <PickMessages v-if="!isLife(brief.type)" v-model="messages" :gathering="brief.id" />
    <p v-if="atOnce" class="small quiet">{{ t('minutes.edit.signAsk') }}</p>
    <RefusalNote :refusal="refusal" />
    <button
      type="button"
      class="button primary wide"
      :aria-busy="busy"
      data-testid="minutes-sign"
      @click="atOnce ? submit() : (asking = true)"
    >
      {{ t(signed ? 'minutes.edit.amendSubmit' : 'minutes.edit.sign') }}
    </button>
    <ConfirmSheet
      v-if="asking"
      :title="t(signed ? 'minutes.edit.amend' : 'minutes.edit.sign')"
      :text="signed ? undefined : t('minutes.edit.signAsk')"
      :ask="signed ? t('minutes.edit.amendReason') : undefined"
      limit="SignMinutes.reason"
      :confirm="t(signed ? 'minutes.edit.amendSubmit' : 'minutes.edit.sign')"
      :run="save"
      @close="asking = false"
    >
      <template v-if="doubts.length">
        <p>{{ t('minutes.doubts.anyway') }}</p>
        <RecordDoubts :brief="brief" :doubts="doubts" />
      </template>
    </ConfirmSheet>
  </section>
</template>
