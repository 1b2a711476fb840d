<script setup lang="ts">
import { computed, ref } from 'vue'
import { readVersions, type SignedText } from '@/member/organisation/virtual/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import PublishForm from './PublishForm.vue'
import VersionRow from './VersionRow.vue'

/** The texts that members of virtual branches and their secretaries sign: every version, and a new one. */
const DOCUMENTS = ['virtual-rules', 'virtual-pledge'] as const
const { t, say } = useFormat()
const now = useNow()
const { data: all, refusal, load } = useReader(readVersions)
const writing = ref<SignedText['document']>()
const published = ref<SignedText>()

const texts = computed(() =>
  DOCUMENTS.map((document) => {
    const versions = all.value?.versions.filter((it) => it.document === document) ?? []
    return { document, versions, inForce: versions.find((it) => it.effectiveAt <= now.value) }
  }).filter((it) => it.versions.length),
)
const signers = (document: string) =>
  (document === 'virtual-rules' ? all.value?.members : all.value?.secretaries) ?? 0
async function done(document: SignedText['document']) {
  writing.value = undefined
  await load()
  published.value = all.value?.versions.find((it) => it.document === document)
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p class="quiet">{{ t('virtual.texts.lead') }}</p>
    <StateBlock v-if="refusal && !all" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!all" :rows="5" />
    <template v-else>
      <section v-for="it in texts" :key="it.document" class="card stack" :data-testid="`text-${it.document}`">
        <h2>{{ say({ zh: it.versions[0]!.titleZh, en: it.versions[0]!.titleEn }) }}</h2>
        <p v-if="published?.document === it.document" class="good" role="status" data-testid="text-published">
          {{ t('virtual.texts.published', { n: published.version }) }}
        </p>
        <PublishForm
          v-if="writing === it.document"
          :last="it.versions[0]!"
          :signers="signers(it.document)"
          @close="writing = undefined"
          @done="done(it.document)"
        />
        <button
          v-else
          type="button"
          class="button"
          :data-testid="`publish-${it.document}`"
          @click="writing = it.document"
        >
          {{ t('virtual.texts.publish') }}
        </button>
        <ul class="list">
          <VersionRow
            v-for="text in it.versions"
            :key="text.version"
            :text="text"
            :in-force="text === it.inForce"
            :coming="text.effectiveAt > now"
          />
        </ul>
      </section>
    </template>
  </div>
</template>

<style scoped>
.good {
  color: var(--pine);
}
</style>
