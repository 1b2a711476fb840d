<script setup lang="ts">
import { ref } from 'vue'
import type { Run, VirtualView } from './api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import CountyPicker from './CountyPicker.vue'

/** For the officers in charge: assign it to a county, suspend it, dissolve it; each with a reason on record. */
const props = defineProps<{ view: VirtualView; run: Run }>()
const { t } = useFormat()
const verb = ref<'suspend' | 'resume' | 'dissolve' | 'county'>()
const county = ref(props.view.county?.node ?? '')
const title = (it: string) => t(it === 'county' ? 'virtual.move' : `virtual.${it}`)
</script>

<template>
  <section class="card stack" data-testid="virtual-supervise">
    <h2>{{ t('virtual.supervised') }}</h2>
    <template v-if="view.kind === 'virtual'">
      <CountyPicker v-model="county" />
      <button
        v-if="county !== (view.county?.node ?? '')"
        type="button"
        class="button"
        data-testid="supervise-county"
        @click="verb = 'county'"
      >
        {{ t('virtual.move') }}
      </button>
    </template>
    <div class="row">
      <RouterLink class="button slim" :to="`/groups/${view.id}/members`">{{
        t('virtual.members')
      }}</RouterLink>
      <button
        v-if="view.state === 'active'"
        type="button"
        class="button slim"
        data-testid="supervise-suspend"
        @click="verb = 'suspend'"
      >
        {{ t('virtual.suspend') }}
      </button>
      <button
        v-else
        type="button"
        class="button slim"
        data-testid="supervise-resume"
        @click="verb = 'resume'"
      >
        {{ t('virtual.resume') }}
      </button>
      <button type="button" class="button slim" data-testid="supervise-dissolve" @click="verb = 'dissolve'">
        {{ t('virtual.dissolve') }}
      </button>
    </div>
    <ConfirmSheet
      v-if="verb"
      :title="title(verb)"
      :text="verb === 'dissolve' ? t('virtual.dissolveAsk') : undefined"
      :confirm="title(verb)"
      :ask="t('virtual.reason')"
      limit="SuperviseVirtual.reason"
      :hint="t('virtual.reasonHint')"
      :run="(reason) => run(verb!, { reason, county: county || undefined })"
      @close="verb = undefined"
    />
  </section>
</template>
