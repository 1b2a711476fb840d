namespace Platform.Http;

/// <summary>
/// The measures of an A4 document. Lengths are in twips, a twentieth of a point; the size of text is in half-points.
/// </summary>
/// <param name="Line">The fixed distance between the lines of running text.</param>
/// <param name="NumbersOutside">Page numbers stand right on odd pages and left on even ones, instead of in the middle.</param>
public sealed record WordLayout(int Top, int Bottom, int Left, int Right, int TextSize, int Line, bool NumbersOutside)
{
    public const int PageWidth = 11_906;
    public const int PageHeight = 16_838;

    /// <summary>GB/T 9704: a type area of 156 × 225 mm, 37 mm from the top and 28 from the binding, with 22 lines of 三号.</summary>
    public static readonly WordLayout Official = new(
        2098,
        1984,
        1588,
        1474,
        TextSize: 32,
        Line: 579,
        NumbersOutside: true
    );

    /// <summary>For records and lists, which the standard does not cover: its type area's width, with 四号 and more lines.</summary>
    public static readonly WordLayout Record = new(
        1440,
        1440,
        1588,
        1474,
        TextSize: 28,
        Line: 480,
        NumbersOutside: false
    );

    public int Width => PageWidth - Left - Right;
}
