using SkiaSharp;

namespace Modules.Meetings;

/// <summary>Where a 长图 is cut into pages: between its lines, so that none is split.</summary>
internal static class LongPicture
{
    /// <summary>Height by width. A phone's screenshot stays whole.</summary>
    private const float MinLongRatio = 2.5f;

    /// <summary>As A4.</summary>
    private const float PageRatio = 1.414f;
    private const int MinPageHeight = 600;

    /// <summary>The part of a page that is filled before a cut is looked for.</summary>
    private const float MinFilled = 0.6f;

    /// <summary>The last page may be so much longer, rather than leave a strip.</summary>
    private const float LastPage = 1.15f;

    /// <summary>Neighbouring pixels that differ by less are the noise of JPEG.</summary>
    private const int MinContrast = 24;

    public static bool IsLong(SKSizeI size) => size.Height > MinLongRatio * size.Width;

    /// <summary>The pages, from the top.</summary>
    /// <param name="picture">Four bytes a pixel, with alpha last.</param>
    public static IEnumerable<SKRectI> Pages(SKBitmap picture)
    {
        var height = Math.Max(MinPageHeight, (int)(picture.Width * PageRatio));
        for (var top = 0; top < picture.Height; )
        {
            var bottom =
                picture.Height - top <= height * LastPage
                    ? picture.Height
                    : Cut(picture, top + (int)(height * MinFilled), top + height);
            yield return new SKRectI(0, top, picture.Width, bottom);
            top = bottom;
        }
    }

    /// <summary>The middle of the widest gap, or the last row if the gap goes on. A frame or a card has edges in every row.</summary>
    private static int Cut(SKBitmap picture, int from, int to)
    {
        int[] edges = [.. Enumerable.Range(from, to - from).Select(row => Edges(picture, row))];
        var (fewest, gap, widest, end) = (edges.Min(), 0, 0, 0);
        for (var row = 0; row < edges.Length; row++)
        {
            gap = edges[row] == fewest ? gap + 1 : 0;
            if (gap >= widest)
            {
                (widest, end) = (gap, row + 1);
            }
        }

        return end == edges.Length ? to : from + end - ((widest + 1) / 2);
    }

    private static int Edges(SKBitmap picture, int row)
    {
        const int Pixel = 4;
        var bytes = picture.GetPixelSpan().Slice(row * picture.RowBytes, picture.Width * Pixel);
        var edges = 0;
        for (var at = Pixel; at < bytes.Length; at++)
        {
            edges += Math.Abs(bytes[at] - bytes[at - Pixel]) >= MinContrast ? 1 : 0;
        }

        return edges;
    }
}
