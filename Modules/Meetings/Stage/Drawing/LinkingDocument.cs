using System.IO.Compression;

namespace Modules.Meetings;

/// <summary>A DOCX with a blue SVG that links to a picture on the disk, to find out whether a converter fetches it.</summary>
internal static class LinkingDocument
{
    private const string Schemas = "http://schemas.openxmlformats.org";

    private const string Types = $"""
        <Types xmlns="{Schemas}/package/2006/content-types">
        <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
        <Default Extension="svg" ContentType="image/svg+xml"/>
        <Override PartName="/word/document.xml"
            ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/>
        </Types>
        """;

    private const string Document = $"""
        <w:document xmlns:w="{Schemas}/wordprocessingml/2006/main" xmlns:r="{Schemas}/officeDocument/2006/relationships"
            xmlns:wp="{Schemas}/drawingml/2006/wordprocessingDrawing" xmlns:a="{Schemas}/drawingml/2006/main"
            xmlns:pic="{Schemas}/drawingml/2006/picture">
        <w:body><w:p><w:r><w:t>党课</w:t></w:r><w:r><w:drawing><wp:inline>
        <wp:extent cx="2000000" cy="2000000"/><wp:docPr id="1" name="a"/>
        <a:graphic><a:graphicData uri="{Schemas}/drawingml/2006/picture"><pic:pic>
        <pic:blipFill><a:blip r:embed="r"/></pic:blipFill>
        <pic:spPr><a:xfrm><a:ext cx="2000000" cy="2000000"/></a:xfrm><a:prstGeom prst="rect"/></pic:spPr>
        </pic:pic></a:graphicData></a:graphic>
        </wp:inline></w:drawing></w:r></w:p></w:body></w:document>
        """;

    public static byte[] To(string picture)
    {
        var svg = $"""
            <svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="200" height="200">
            <rect width="200" height="200" fill="blue"/>
            <image width="200" height="200" xlink:href="{System.Security.SecurityElement.Escape(
                new Uri(picture).AbsoluteUri
            )}"/>
            </svg>
            """;
        (string Name, string Text)[] parts =
        [
            ("[Content_Types].xml", Types),
            ("_rels/.rels", Relation("officeDocument", "word/document.xml")),
            ("word/document.xml", Document),
            ("word/_rels/document.xml.rels", Relation("image", "a.svg")),
            ("word/a.svg", svg),
        ];
        using var file = new MemoryStream();
        using (var package = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, text) in parts)
            {
                using var part = new StreamWriter(package.CreateEntry(name).Open());
                part.Write(text);
            }
        }

        return file.ToArray();
    }

    private static string Relation(string type, string target) =>
        $"""
            <Relationships xmlns="{Schemas}/package/2006/relationships">
            <Relationship Id="r" Type="{Schemas}/officeDocument/2006/relationships/{type}" Target="{target}"/>
            </Relationships>
            """;
}
