using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Art = DocumentFormat.OpenXml.Drawing;
using Pic = DocumentFormat.OpenXml.Drawing.Pictures;
using Placed = DocumentFormat.OpenXml.Drawing.Wordprocessing;

namespace Platform.Http;

/// <summary>Puts photos and scans into a document, which <see cref="WordFiles"/> has to make.</summary>
public static class WordPictures
{
    /// <summary>Enough to read the scan of an A4 page.</summary>
    public static readonly PictureSize Size = new(1400, 2000, 400 * 1024) { IsBulk = true };

    /// <summary>150 × 210 mm, in English Metric Units.</summary>
    private const long MaxWidth = 5_400_000,
        MaxHeight = 7_560_000;

    /// <summary>A small picture is not enlarged beyond 96 pixels an inch.</summary>
    private const long MaxPerPixel = 9_525;

    /// <param name="id">Unlike that of any other drawing in the document.</param>
    public static Run Add(MainDocumentPart main, MediaRow picture, string name, uint id)
    {
        var part = main.AddImagePart(ImagePartType.Jpeg);
        using (var bytes = new MemoryStream(System.Text.Encoding.ASCII.GetBytes(picture.Sha256)))
        {
            part.FeedData(bytes);
        }

        var perPixel = Math.Min(MaxPerPixel, Math.Min(MaxWidth / picture.Width, MaxHeight / picture.Height));
        var (width, height, title) = (picture.Width * perPixel, picture.Height * perPixel, CellText.ForXml(name));
        var content = new Pic.Picture(
            new Pic.NonVisualPictureProperties(
                new Pic.NonVisualDrawingProperties { Id = id, Name = title },
                new Pic.NonVisualPictureDrawingProperties()
            ),
            new Pic.BlipFill(new Art.Blip { Embed = main.GetIdOfPart(part) }, new Art.Stretch(new Art.FillRectangle())),
            new Pic.ShapeProperties(
                new Art.Transform2D(new Art.Offset { X = 0, Y = 0 }, new Art.Extents { Cx = width, Cy = height }),
                new Art.PresetGeometry(new Art.AdjustValueList()) { Preset = Art.ShapeTypeValues.Rectangle }
            )
        );
        return new Run(
            new Drawing(
                new Placed.Inline(
                    new Placed.Extent { Cx = width, Cy = height },
                    new Placed.DocProperties { Id = id, Name = title },
                    new Art.Graphic(new Art.GraphicData(content) { Uri = content.NamespaceUri })
                )
            )
        );
    }
}
