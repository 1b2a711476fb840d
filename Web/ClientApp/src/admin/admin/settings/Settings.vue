<script setup lang="ts">
import { computed, ref } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import EditSettings from './EditSettings.vue'
import SettingRow from './SettingRow.vue'
import { about, isLocked, sectionOf, sectionTitle } from './settings'

/** Every setting by section. Sections that can be changed here come first. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/admin/settings')
const sought = ref('')
const editing = ref<string>()
const inSection = (name: string) => (data.value ?? []).filter((it) => sectionOf(it.key) === name)
const sections = computed(() =>
  [...new Set(data.value?.map((it) => sectionOf(it.key)))]
    .map((name) => ({
      name,
      open: !inSection(name).every(isLocked),
      waits: inSection(name).some((it) => it.awaitsRestart),
      set: inSection(name).filter((it) => it.source !== 'default').length,
      rows: inSection(name).filter((it) =>
        `${sectionTitle(name)} ${it.key} ${about(it.key).title}`
          .toLowerCase()
          .includes(sought.value.trim().toLowerCase()),
      ),
    }))
    .filter((it) => it.rows.length)
    .sort((one, other) => Number(other.open) - Number(one.open)),
)
</script>

<template>
  <AdminPage :lead="t('settings.lead')" :data="data" :refusal="refusal" @reload="load">
    <input
      v-model="sought"
      class="input"
      type="search"
      :placeholder="t('settings.find')"
      :aria-label="t('settings.find')"
      data-testid="settings-find"
    />
    <p v-if="!sections.length" class="quiet">{{ t('settings.nothing') }}</p>
    <details
      v-for="section in sections"
      :key="section.name"
      class="card"
      :open="!!sought.trim() || undefined"
      :data-testid="`settings-${section.name}`"
    >
      <summary>
        <h2>{{ sectionTitle(section.name) }}</h2>
        <span v-if="section.waits" class="tag ochre">{{ t('settings.waits') }}</span>
        <span class="small quiet">{{
          section.set ? t('settings.set', { n: section.set }) : t('settings.allDefault')
        }}</span>
      </summary>
      <ul class="list">
        <SettingRow v-for="it in section.rows" :key="it.key" :setting="it" @change="load" />
      </ul>
      <button
        v-if="section.open"
        type="button"
        class="button"
        data-testid="settings-edit"
        @click="editing = section.name"
      >
        {{ t('settings.edit') }}<span class="sr-only"> {{ sectionTitle(section.name) }}</span>
      </button>
    </details>
    <EditSettings
      v-if="editing"
      :title="sectionTitle(editing)"
      :settings="inSection(editing).filter((it) => !isLocked(it))"
      :reload="load"
      @close="editing = undefined"
    />
  </AdminPage>
</template>

<style scoped>
details {
  padding-block: 6px;
}
details > .button {
  margin-block: 16px 12px;
}
summary {
  min-height: 2.75rem;
  align-content: center;
  cursor: pointer;
}
summary > * {
  margin-inline: 4px 8px;
}
h2 {
  display: inline;
}
</style>
