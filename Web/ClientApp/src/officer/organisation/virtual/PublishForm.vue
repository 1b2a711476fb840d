<script setup lang="ts">
import { computed, ref } from 'vue'
import { publishText, type SignedText } from '@/member/organisation/virtual/api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import DraftNote from '@/shared/forms/DraftNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'

/** A new version, begun with the words of the last one; shown as it will stand, with whom it concerns, before it is published. */
const props = defineProps<{ last: SignedText; signers: number }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t, count, date, clock } = useFormat()
const titleZh = ref(props.last.titleZh)
const titleEn = ref(props.last.titleEn)
const textZh = ref(props.last.textZh)
const textEn = ref(props.last.textEn)
const from = ref('')
const review = ref(false)
const version = props.last.version + 1

const same = computed(
  () =>
    titleZh.value === props.last.titleZh &&
    titleEn.value === props.last.titleEn &&
    textZh.value === props.last.textZh &&
    textEn.value === props.last.textEn,
)
const at = computed(() => (from.value ? fromField(from.value) : undefined))
const who = computed(() =>
  t(props.last.document === 'virtual-rules' ? 'virtual.texts.signRules' : 'virtual.texts.signPledge', {
    n: count(props.signers),
  }),
)

const { attach, draft } = useForm(publish, { draft: `${props.last.document}.${version}` })

async function publish(): Promise<void> {
  await publishText({
    document: props.last.document,
    version,
    titleZh: titleZh.value,
    titleEn: titleEn.value,
    textZh: textZh.value,
    textEn: textEn.value,
    effectiveAt: at.value,
  })
  draft?.forget()
  review.value = false
  emit('done')
}
</script>

<template>
  <form :ref="attach" class="stack" data-testid="publish-form" @submit.prevent="review = true">
    <DraftNote :draft="draft" />
    <Field
      v-model="titleZh"
      :label="t('virtual.texts.titleZh')"
      limit="PublishText.titleZh"
      lang="zh-CN"
      testid="publish-title-zh"
    />
    <Field
      v-model="textZh"
      :label="t('virtual.texts.textZh')"
      limit="PublishText.textZh"
      :fault="same && t('virtual.texts.same')"
      :rows="8"
      lang="zh-CN"
      testid="publish-text-zh"
    />
    <Field
      v-model="titleEn"
      :label="t('virtual.texts.titleEn')"
      limit="PublishText.titleEn"
      lang="en"
      testid="publish-title-en"
    />
    <Field
      v-model="textEn"
      :label="t('virtual.texts.textEn')"
      limit="PublishText.textEn"
      :rows="8"
      lang="en"
      testid="publish-text-en"
    />
    <Field
      v-model="from"
      :label="t('virtual.texts.from')"
      optional
      :hint="t('virtual.texts.fromHint')"
      type="datetime-local"
      testid="publish-from"
    />
    <div class="row">
      <button class="button primary" data-testid="publish-review">
        {{ t('virtual.texts.review') }}
      </button>
      <button type="button" class="button" @click="emit('close')">{{ t('act.cancel') }}</button>
    </div>
  </form>
  <FormSheet
    v-if="review"
    :title="t('virtual.texts.reviewOf', { n: version })"
    :confirm="t('virtual.texts.confirm', { n: version })"
    testid="publish-confirm"
    :cancel="t('virtual.texts.again')"
    :run="publish"
    @close="review = false"
  >
    <!-- Focus begins at the top: on a phone the first button is below a whole text. -->
    <p class="who" tabindex="-1" autofocus data-testid="publish-who">
      {{ at ? t('virtual.texts.coming', { t: `${date(at)} ${clock(at)}` }) : t('virtual.texts.nowInForce')
      }}<br />
      {{ who }}
    </p>
    <section lang="zh-CN">
      <h3>{{ titleZh }}</h3>
      <p v-for="(line, n) in textZh.split('\n')" :key="n">{{ line }}</p>
    </section>
    <section lang="en">
      <h3>{{ titleEn }}</h3>
      <p v-for="(line, n) in textEn.split('\n')" :key="n">{{ line }}</p>
    </section>
  </FormSheet>
</template>

<style scoped>
.who {
  padding: 10px 14px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
section p {
  margin-top: 6px;
}
</style>
