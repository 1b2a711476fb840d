<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { LIMITS, type Electorate, type PollForm } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { randomId } from '@/shared/live/ids'
import type { PollDesk } from './usePolls'

/** Makes a poll: kept for later, or put to the room at once. */
const props = defineProps<{ desk: PollDesk; form?: PollForm; live: boolean }>()
const emit = defineEmits<{ close: [] }>()
const ELECTORATES: Electorate[] = ['everyone', 'members']
const { t } = useFormat()
// One id for the poll being made: sent again after a lost answer it is still one poll.
const id = props.form?.id ?? randomId()
const title = ref(props.form?.title ?? '')
const options = ref(props.form ? [...props.form.options] : ['', ''])
const multiple = ref((props.form?.most ?? 1) > 1)
const most = ref(Math.max(2, props.form?.most ?? 2))
const anonymous = ref(props.form?.anonymous ?? false)
const electorate = ref<Electorate>(props.form?.electorate ?? 'everyone')

const filled = computed(() => options.value.map((it) => it.trim()).filter(Boolean))

async function save(open: boolean) {
  await props.desk.run('PreparePoll', {
    id,
    title: title.value.trim(),
    options: filled.value,
    most: multiple.value ? Math.min(most.value, filled.value.length) : 1,
    anonymous: anonymous.value,
    electorate: electorate.value,
  })
  if (open) await props.desk.run('OpenPoll', id)
  emit('close')
}

// Enter goes on to the next option: a poll that has opened cannot be taken back.
const fields = ref<{ element: HTMLInputElement }[]>([])
async function next(index: number) {
  if (index === options.value.length && index < LIMITS.pollOptions) options.value.push('')
  await nextTick()
  fields.value[index]?.element.focus()
}
const kept = useCommand(() => save(false))
</script>

<template>
  <FormSheet
    :title="t('console.polls.make')"
    :confirm="t(live ? 'console.polls.openNow' : 'console.polls.keep')"
    :testid="live ? 'poll-open-now' : 'poll-keep'"
    foot="wide"
    :fault="kept.refusal.value"
    :draft="!form"
    :run="() => save(live)"
    @close="emit('close')"
  >
    <Field
      v-model="title"
      :label="t('console.polls.title')"
      :limit="LIMITS.pollTitle"
      testid="poll-title"
      @keydown.enter.prevent="next(0)"
    />
    <div class="field" role="group" :aria-label="t('console.polls.options')">
      <span>{{ t('console.polls.options') }}</span>
      <Field
        v-for="(_, index) in options"
        ref="fields"
        :key="index"
        v-model="options[index]"
        :label="t('console.polls.option', { n: index + 1 })"
        hide-label
        :limit="LIMITS.pollOption"
        :placeholder="t('console.polls.option', { n: index + 1 })"
        :optional="index > 1"
        testid="poll-option-text"
        @keydown.enter.prevent="next(index + 1)"
      />
      <button
        v-if="options.length < LIMITS.pollOptions"
        type="button"
        class="button slim"
        data-testid="poll-more"
        @click="options.push('')"
      >
        {{ t('console.polls.more') }}
      </button>
    </div>
    <div class="choices">
      <label class="choice"
        ><input v-model="multiple" type="checkbox" data-testid="poll-multiple" /><span>{{
          t('console.polls.multiple')
        }}</span></label
      >
      <label class="choice"
        ><input v-model="anonymous" type="checkbox" data-testid="poll-anonymous" /><span>{{
          t('room.poll.anonymous')
        }}</span></label
      >
    </div>
    <Field
      v-if="multiple"
      v-model="most"
      :label="t('console.polls.most')"
      optional
      type="number"
      min="2"
      :max="filled.length"
      name="most"
    />
    <div class="field" role="radiogroup" :aria-label="t('console.polls.electorate')">
      <span>{{ t('console.polls.electorate') }}</span>
      <div class="choices">
        <label v-for="it in ELECTORATES" :key="it" class="choice"
          ><input v-model="electorate" type="radio" :value="it" :data-testid="`poll-for-${it}`" /><span>{{
            t(`room.poll.electorate.${it}`)
          }}</span></label
        >
      </div>
    </div>
    <p v-if="anonymous" class="small quiet">{{ t('console.polls.anonymousNote') }}</p>
    <template v-if="live" #also="{ press }">
      <button
        type="button"
        class="button wide"
        :aria-busy="kept.busy.value"
        data-testid="poll-keep"
        @click="press(kept.submit)"
      >
        {{ t('console.polls.keep') }}
      </button>
    </template>
  </FormSheet>
</template>
