<script setup lang="ts">
import { get } from '@/shared/api/http'
import { pageOf } from '@/shared/pages/offsets'
import { usePaged } from '@/shared/reading/usePaged'
import BulletinRows from './BulletinRows.vue'

/** The bulletins of the member's organisations. */
const { items, next, more } = usePaged(async (_, from) =>
  pageOf(await get('/api/bulletins', { offset: Number(from ?? 0) }), from),
)
</script>

<template>
  <section v-if="items?.length" class="card stack">
    <h2>{{ $t('work.bulletins') }}</h2>
    <BulletinRows :items="items" />
    <button v-if="next" type="button" class="button" @click="more">{{ $t('act.more') }}</button>
  </section>
</template>
