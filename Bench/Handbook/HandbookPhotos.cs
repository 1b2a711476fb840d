using System.Text;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;
using SkiaSharp;

namespace Bench.Handbook;

/// <summary>
/// The photos of a <see cref="HandbookYear"/>. The hub draws those of the first branch. Drawing all would take about half an
/// hour, so the other branches get copies of these prints, each as a file of its own.
/// </summary>
internal sealed class HandbookPhotos(HandbookYear year, HubDatabase database)
{
    private const int Width = 4000;
    private const int Height = 3000;
    private const int Quality = 90;
    private const int Shapes = 12;

    /// <summary>The scene is so much larger than a photo, which shows a part of it.</summary>
    private const int Margin = 600;

    private readonly MediaStore _media = new(database, new ShiftedClock());
    private readonly RecordPrints _prints = new(database, new ShiftedClock());

    /// <summary>Stores the first branch's originals, but not yet in their records. Answers their bytes.</summary>
    public async Task<long> TakeAsync(CancellationToken cancellation)
    {
        using var scene = Scene();
        using var photo = new SKBitmap(Width, Height, isOpaque: true);
        using var canvas = new SKCanvas(photo);
        var (random, bytes) = (new Random(1), 0L);
        for (var nth = 0; nth < year.FirstPhotos; nth++)
        {
            canvas.DrawImage(scene, -random.Next(Margin), -random.Next(Margin), SKSamplingOptions.Default);
            for (var shape = 0; shape < Shapes; shape++)
            {
                using var paint = new SKPaint { Color = new SKColor((uint)random.Next()).WithAlpha(90) };
                canvas.DrawOval(random.Next(Width), random.Next(Height), 200, 450, paint);
            }

            using var jpeg = photo.Encode(SKEncodedImageFormat.Jpeg, Quality);
            var saved = await SaveAsync(jpeg.ToArray(), MediaPurpose.Record, Width, Height, cancellation);
            await database.Execute(
                $"update media set id = {HandbookYear.PhotoOf(1, nth)} where id = {saved.Id}",
                cancellation
            );
            bytes += saved.Bytes;
        }

        return bytes;
    }

    /// <summary>Puts them into their records, and waits until the hub has drawn them.</summary>
    public async Task DrawAsync(CancellationToken cancellation)
    {
        for (var nth = 0; nth < year.FirstPhotos; nth++)
        {
            await database.Execute(
                $"insert into minutes_photo (media, gathering) values ({HandbookYear.PhotoOf(1, nth)}, {year.MeetingOf(1, nth)})",
                cancellation
            );
        }

        while (
            await database.First<long>($"select count(*) from minutes_photo where draw_at is not null", cancellation)
            > 0
        )
        {
            await Task.Delay(250, cancellation);
        }
    }

    public Task CopyAsync(CancellationToken cancellation) =>
        Parallel.ForAsync(
            2,
            year.Branches + 1,
            new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = cancellation },
            async (branch, stop) =>
            {
                for (var nth = 0; nth < year.Photos; nth++)
                {
                    await CopyAsync(branch, nth, stop);
                }
            }
        );

    /// <summary>Noise at every scale from walls to sensor grain, so that it compresses like a photo, also when it is shrunk.</summary>
    private static SKImage Scene()
    {
        var random = new Random(2);
        using var scene = new SKBitmap(Width + Margin, Height + Margin, isOpaque: true);
        using var canvas = new SKCanvas(scene);
        (int Grain, byte Alpha)[] layers = [(400, 255), (60, 90), (12, 45), (4, 28), (1, 22)];
        foreach (var (grain, alpha) in layers)
        {
            var info = new SKImageInfo(
                scene.Width / grain,
                scene.Height / grain,
                SKColorType.Rgb888x,
                SKAlphaType.Opaque
            );
            var pixels = new byte[info.BytesSize];
            random.NextBytes(pixels);
            using var noise = SKImage.FromPixelCopy(info, pixels);
            using var paint = new SKPaint { Color = SKColors.Black.WithAlpha(alpha) };
            canvas.DrawImage(noise, scene.Info.Rect, new SKSamplingOptions(SKFilterMode.Linear), paint);
        }

        return SKImage.FromBitmap(scene);
    }

    private async Task CopyAsync(int branch, int nth, CancellationToken cancellation)
    {
        var id = HandbookYear.PhotoOf(branch, nth);
        var source = HandbookYear.PhotoOf(1, ((branch * year.Photos) + nth) % year.FirstPhotos);
        var print = (await _prints.Find(source, cancellation))!.Pictures.Single();
        using var bytes = new MemoryStream();
        await using (var stored = (await _media.OpenAsync(print, cancellation))!)
        {
            await stored.CopyToAsync(bytes, cancellation);
        }

        // Equal bytes would be stored, and cached, only once.
        await bytes.WriteAsync(Encoding.ASCII.GetBytes(id), cancellation);
        await database.Execute(
            $"""
            insert into media (id, owner, purpose, content_type, bytes, sha256, width, height, created_at)
            select {id}, owner, purpose, content_type, bytes, sha256, width, height, created_at from media where id = {source}
            """,
            cancellation
        );
        await database.Execute(
            $"insert into minutes_photo (media, gathering, draw_at) values ({id}, {year.MeetingOf(branch, nth)}, null)",
            cancellation
        );
        var copy = await SaveAsync(bytes.ToArray(), MediaPurpose.Input, print.Width, print.Height, cancellation);
        await _prints.Store(id, new RecordPrint([copy], 1, null));
    }

    private async Task<MediaRow> SaveAsync(
        byte[] jpeg,
        MediaPurpose purpose,
        int width,
        int height,
        CancellationToken cancellation
    )
    {
        using var content = new MemoryStream(jpeg, writable: false);
        return await _media.SaveAsync(
            new NewMedia("bench", null, purpose, null, "image/jpeg", width, height),
            content,
            cancellation
        );
    }
}
