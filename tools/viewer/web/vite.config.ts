import { defineConfig } from 'vitest/config';
import { viteSingleFile } from 'vite-plugin-singlefile';

// One file with everything in it. The program puts the data of a run into its place.
export default defineConfig({
  plugins: [viteSingleFile({ removeViteModuleLoader: true })],
  build: { outDir: 'dist', target: 'es2023', modulePreload: false, reportCompressedSize: false },
  test: { testTimeout: 30_000, hookTimeout: 60_000, fileParallelism: false },
});
