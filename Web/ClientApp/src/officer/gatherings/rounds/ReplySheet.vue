<script setup lang="ts">
import { computed, ref } from 'vue'
import { readRoster } from '@/shared/api/gatherings'
import { post } from '@/shared/api/http'
import type { NamedPerson, OpinionView, ReplyKind } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'

/** 采纳 with an owner and a date, 研究后答复 with a date, or 不采纳 with a reason. */
const props = defineProps<{ gathering: string; opinion: OpinionView }>()
const emit = defineEmits<{ close: [] }>()
const LABELS = { adopted: 'what', later: 'note', declined: 'why', withdrawn: 'note' } as const
const { t } = useFormat()
const me = useSession().me!
const earlier = props.opinion.reply?.kind === 'withdrawn' ? undefined : props.opinion.reply
const kinds: ReplyKind[] = ['adopted', 'later', 'declined', ...(earlier ? (['withdrawn'] as const) : [])]
const kind = ref<ReplyKind>(earlier?.kind ?? 'adopted')
const text = ref(earlier?.text ?? '')
const earlierOwner = earlier?.lapse ? undefined : earlier?.owner
const owner = ref(earlierOwner?.member ?? '')
const due = ref(earlier?.due ?? '')
const today = toField(serverNow()).slice(0, 10)
const promises = computed(() => kind.value === 'adopted' || kind.value === 'later')

type Owner = NamedPerson & { unit?: string }
/** Whoever was offered once stays a choice, so that another search does not lose the chosen one. */
const known = new Map<string, Owner>()
const { items, word, refusal } = usePaged<Owner>(
  async (q) => ({
    items: (await readRoster(props.gathering, undefined, undefined, q)).lines.filter(
      (it) => it.name && it.category !== 'guest',
    ),
  }),
  { isLive: true },
)
const owners = computed(() => {
  const offered: (Owner | undefined)[] = [me, earlierOwner, known.get(owner.value), ...(items.value ?? [])]
  const found = offered.filter((it) => !!it).filter((it) => it.name)
  for (const it of found) known.set(it.member, it)
  return inNameOrder([...new Map(found.map((it) => [it.member, it])).values()])
})

function labelOf(it: Owner): string {
  const name = nameOf(it)
  return it.unit && !name.includes(it.unit) ? `${name} · ${it.unit}` : name
}

async function reply(): Promise<void> {
  const promise = promises.value ? { owner: owner.value || undefined, due: due.value } : {}
  await post(
    '/api/gatherings/{id}/rounds/opinions/{opinion}/reply',
    { kind: kind.value, text: kind.value === 'withdrawn' ? '' : text.value, ...promise },
    { id: props.gathering, opinion: props.opinion.id },
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('rounds.reply.title')"
    :confirm="t(kind === 'withdrawn' ? 'rounds.reply.withdraw' : 'rounds.reply.title')"
    testid="reply-send"
    :fault="refusal"
    :run="reply"
    @close="emit('close')"
  >
    <p><b>{{ opinion.text }}</b></p>
    <fieldset class="choices" :aria-label="t('rounds.reply.title')">
      <label v-for="it in kinds" :key="it" class="choice">
        <input v-model="kind" type="radio" name="kind" :value="it" :data-testid="`reply-${it}`" />
        <span>{{ t(it === 'withdrawn' ? 'rounds.reply.withdraw' : `rounds.reply.${it}`) }}</span>
      </label>
    </fieldset>
    <Field
      v-if="kind !== 'withdrawn'"
      v-model="text"
      :label="t(`rounds.reply.${LABELS[kind]}`)"
      limit="ReplyToOpinion.text"
      testid="reply-text"
      :optional="kind === 'later'"
    />
    <template v-if="promises">
      <div class="field">
        <label for="reply-owner">{{ t('rounds.reply.owner') }}</label>
        <input
          v-model="word"
          class="input"
          type="search"
          :placeholder="t('rounds.reply.find')"
          :aria-label="t('rounds.reply.find')"
          data-testid="reply-find"
          @keydown.enter.prevent
        />
        <select
          id="reply-owner"
          v-model="owner"
          class="input"
          :required="kind === 'adopted'"
          data-testid="reply-owner"
        >
          <option value="">{{ kind === 'later' ? nameOf(me) : t('rounds.reply.choose') }}</option>
          <option v-for="it in owners" :key="it.member" :value="it.member">
            {{ labelOf(it) }}
          </option>
        </select>
      </div>
      <Field v-model="due" :label="t('rounds.reply.due')" type="date" :min="today" testid="reply-due" />
      <p class="small quiet">{{ t('rounds.reply.follows') }}</p>
    </template>
  </FormSheet>
</template>
