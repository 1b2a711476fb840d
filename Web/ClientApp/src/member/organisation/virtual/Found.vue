<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import DraftNote from '@/shared/forms/DraftNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useReader } from '@/shared/reading/useReader'
import { found, readTexts } from './api'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import CountyPicker from './CountyPicker.vue'
import TextCard from './TextCard.vue'

/** One form, two signatures, and it exists. */
const props = defineProps<{ kind: string }>()
const { t } = useFormat()
const router = useRouter()
const session = useSession()
const virtual = computed(() => props.kind === 'virtual')
const name = ref('')
const topic = ref('')
const about = ref('')
const county = ref('')
const open = ref(false)
const signed = ref<Record<string, boolean>>({})
const versionOf = (document: string) =>
  virtual.value ? (texts.value?.find((it) => it.document === document)?.version ?? 0) : 0

const { data: texts, refusal: loadRefusal, load } = useReader(readTexts, { when: () => virtual.value })

const { busy, refusal, submit, attach, draft } = useForm(
  async () => {
    const { id } = await found(virtual.value ? 'virtual' : 'lifeGroup', {
      name: name.value.trim(),
      topic: topic.value.trim(),
      about: about.value.trim(),
      county: county.value || undefined,
      openJoining: open.value,
      rules: versionOf('virtual-rules'),
      pledge: versionOf('virtual-pledge'),
    })
    // Who leads something is an officer of it: the menus follow.
    await session.load().catch(() => undefined)
    await router.replace(`/groups/${id}`)
  },
  { draft: 'found' },
)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t(virtual ? 'virtual.found' : 'virtual.foundGroup') }}</h1>
    <p class="quiet">{{ t(virtual ? 'virtual.noApproval' : 'virtual.groupLead') }}</p>
    <form :ref="attach" class="stack" @submit.prevent="submit">
      <DraftNote :draft="draft" />
      <section class="card stack">
        <Field
          v-model="name"
          :label="t('virtual.name')"
          limit="FoundVirtual.name"
          :placeholder="t('virtual.nameHint')"
          testid="virtual-name"
        />
        <Field
          v-model="topic"
          :label="t('virtual.topic')"
          limit="FoundVirtual.topic"
          :placeholder="t('virtual.topicHint')"
          testid="virtual-topic"
        />
        <Field
          v-model="about"
          :label="t('virtual.about')"
          limit="FoundVirtual.about"
          optional
          testid="virtual-about"
        />
        <fieldset class="field">
          <legend class="legend">{{ t('virtual.joining') }}</legend>
          <div class="choices">
            <label v-for="it in [false, true]" :key="String(it)" class="choice">
              <input
                v-model="open"
                type="radio"
                name="joining"
                :value="it"
                :data-testid="it ? 'join-open' : 'join-ask'"
              />
              <span>{{ t(it ? 'virtual.joinOpen' : 'virtual.joinAsk') }}</span>
            </label>
          </div>
        </fieldset>
        <CountyPicker v-if="virtual" v-model="county" guess />
      </section>
      <template v-if="virtual">
        <StateBlock v-if="loadRefusal" class="card" :refusal="loadRefusal" retry @retry="load" />
        <Loading v-else-if="!texts" :rows="3" />
        <TextCard
          v-for="text in texts"
          :key="text.document"
          :text="text"
          :model-value="signed[text.document] ?? false"
          @update:model-value="signed[text.document] = $event"
        />
      </template>
      <RefusalNote :refusal="refusal" />
      <button
        class="button primary"
        :disabled="virtual && !texts"
        :aria-busy="busy"
        data-testid="virtual-submit"
      >
        {{ t(virtual ? 'virtual.submitFound' : 'virtual.submitGroup') }}
      </button>
    </form>
  </div>
</template>
