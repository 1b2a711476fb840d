<script setup lang="ts">
import NoticeList from './NoticeList.vue'
import { useDues } from './useDues'

const { dues } = useDues()
const SHOWN = 5
</script>

<template>
  <section v-if="dues.data?.notices.length" class="card stack">
    <h2>
      <RouterLink class="link" to="/me/dues">{{ $t('dues.mine') }}</RouterLink>
    </h2>
    <NoticeList :notices="dues.data.notices.slice(0, SHOWN)" />
  </section>
</template>
