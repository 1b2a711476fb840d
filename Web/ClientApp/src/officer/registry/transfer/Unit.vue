<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { beginUnit, previewUnit, type Target, type UnitPreview } from '@/member/registry/transfer/api'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { randomId, transferId } from '@/shared/live/ids'
import PageTitle from '@/shared/pages/PageTitle.vue'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'

/** A whole branch to another one: first what it would do, then the same as one case. */
const { t, count } = useFormat()
const router = useRouter()
const id = transferId()
const requestId = randomId()
const source = shallowRef<Target>()
const target = shallowRef<Target>()
const preview = shallowRef<UnitPreview>()
const refusal = ref<Refusal>()
const busy = ref(false)
const step = computed(() => (!source.value ? 'source' : !target.value ? 'target' : 'preview'))

watch([source, target], async () => {
  preview.value = undefined
  refusal.value = undefined
  if (!source.value || !target.value) return
  try {
    preview.value = await previewUnit(source.value.id, target.value.id)
  } catch (error) {
    refusal.value = refusalOf(error)
  }
})
async function submit() {
  busy.value = true
  refusal.value = undefined
  try {
    await beginUnit({ requestId, id, source: source.value!.id, target: target.value!.id, note: '' })
    await router.replace(`/transfer/${id}`)
  } catch (error) {
    refusal.value = refusalOf(error)
  } finally {
    busy.value = false
  }
}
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
      <RefusalNote :refusal="refusal" />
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
