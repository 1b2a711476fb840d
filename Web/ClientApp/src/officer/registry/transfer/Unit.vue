<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { beginUnit, previewUnit, type Target } from '@/member/registry/transfer/api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'
import { useReader } from '@/shared/reading/useReader'

/** A whole branch to another one: first what it would do, then the same as one case. */
const { t, count } = useFormat()
const router = useRouter()
const source = shallowRef<Target>()
const target = shallowRef<Target>()
const step = computed(() => (!source.value ? 'source' : !target.value ? 'target' : 'preview'))

const { data: preview, refusal: unread } = useReader(() => previewUnit(source.value!.id, target.value!.id), {
  key: () => [source.value?.id, target.value?.id],
  when: () => source.value && target.value,
})
const { busy, refusal, submit } = useCommand(async () => {
  const { id } = await beginUnit({ source: source.value!.id, target: target.value!.id, note: '' })
  await router.replace(`/transfer/${id}`)
})
</script>

<template>
  <div class="page narrow stack">
    <header>
      <PageTitle />
      <p class="quiet">{{ t('transfer.unitLead') }}</p>
    </header>
    <section class="card stack">
      <p v-if="source" class="spread">
        <span>{{ t('transfer.unitFrom') }} <b>{{ source.name }}</b></span>
        <button type="button" class="link" @click="source = target = undefined">
          {{ t('transfer.change') }}
        </button>
      </p>
      <p v-if="target" class="spread">
        <span>{{ t('transfer.unitTo') }} <b>{{ target.name }}</b></span>
        <button type="button" class="link" @click="target = undefined">{{ t('transfer.change') }}</button>
      </p>
      <template v-if="step === 'source'">
        <h2>{{ t('transfer.unitFrom') }}</h2>
        <TargetPicker key="source" @chosen="source = $event" />
      </template>
      <template v-else-if="step === 'target'">
        <h2>{{ t('transfer.unitTo') }}</h2>
        <TargetPicker key="target" :except="source?.id" @chosen="target = $event" />
      </template>
      <template v-if="preview">
        <dl data-testid="unit-preview">
          <dt>{{ t('transfer.unitMembers') }}</dt>
          <dd class="figure">{{ count(preview.members) }}</dd>
          <dt>{{ t('transfer.unitRegistered') }}</dt>
          <dd class="figure">{{ count(preview.registered) }}</dd>
          <dt>{{ t('transfer.unitHeld') }}</dt>
          <dd class="figure">{{ count(preview.held) }}</dd>
        </dl>
        <p class="small quiet">
          {{ t(preview.possible ? 'transfer.unitPossible' : 'transfer.unitImpossible') }}
        </p>
      </template>
      <RefusalNote :refusal="unread ?? refusal" />
      <button
        v-if="preview"
        type="button"
        class="button primary"
        :disabled="busy || !preview.possible"
        data-testid="unit-confirm"
        @click="submit"
      >
        {{ t('transfer.unitConfirm', { n: preview.members }) }}
      </button>
    </section>
  </div>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 6px 16px;
}
</style>
