<script setup lang="ts">
import { ref } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { del, post } from '@/shared/api/http'
import type { Partner } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import CopyField from '@/shared/components/CopyField.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'

const { t } = useFormat()
const { data, refusal, load } = useGet('/api/admin/partners')
const adding = ref(false)
const leaving = ref<Partner>()
const add = (card: string) => post('/api/admin/partners', { card }).then(load)
const remove = () => del('/api/admin/partners/{id}', { id: leaving.value!.id }).then(load)
const grouped = (fingerprint: string) => fingerprint.replace(/.{4}(?=.)/g, '$& ')
</script>

<template>
  <AdminPage :lead="t('partners.lead')" :data="data" :refusal="refusal" @reload="load">
    <section v-if="data" class="card stack">
      <h2>{{ t('partners.own') }}</h2>
      <CopyField :label="t('partners.ownLine')" :text="data.card" />
      <p class="small quiet">{{ t('partners.fingerprint') }} <code>{{ grouped(data.fingerprint) }}</code></p>
    </section>
    <section v-if="data" class="card stack">
      <h2>{{ t('partners.known') }}</h2>
      <p class="quiet">{{ t(data.partners.length ? 'partners.compare' : 'partners.none') }}</p>
      <ul v-if="data.partners.length" class="list" data-testid="partners">
        <li v-for="it in data.partners" :key="it.id">
          <p class="spread">
            <b>{{ it.name }}</b>
            <button type="button" class="button slim" @click="leaving = it">
              {{ t('partners.remove') }}
            </button>
          </p>
          <p class="small quiet url">{{ it.url }}</p>
          <p class="small quiet">{{ t('partners.fingerprint') }} <code>{{ grouped(it.id) }}</code></p>
        </li>
      </ul>
      <p>
        <button type="button" class="button" data-testid="partner-add" @click="adding = true">
          {{ t('partners.add') }}
        </button>
      </p>
    </section>
    <ConfirmSheet
      v-if="adding"
      :title="t('partners.add')"
      :ask="t('partners.paste')"
      :limit="2300"
      :confirm="t('partners.add')"
      :run="add"
      @close="adding = false"
    />
    <ConfirmSheet
      v-if="leaving"
      :title="leaving.name"
      :text="t('partners.removeAsk')"
      :confirm="t('partners.remove')"
      :run="remove"
      @close="leaving = undefined"
    />
  </AdminPage>
</template>

<style scoped>
.url {
  overflow-wrap: anywhere;
}
</style>
