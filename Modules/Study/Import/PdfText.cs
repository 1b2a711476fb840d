using System.Text.Json;
using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>
/// The child process that takes the lines out of a PDF, so that no file can crash the hub or fill its memory. In its working
/// folder it reads <see cref="Input"/> and writes <see cref="Output"/>. Its exit code says why it gave up.
/// </summary>
public static class PdfText
{
    public const string Argument = "read-pdf";

    internal const string Input = "in";
    internal const string Output = "pages.json";
    internal const int Locked = 3;
    internal const int TooLong = 4;

    private const int Damaged = 2;

    public static int Run()
    {
        var (pdf, refusal) = PdfFile.Open(Input, SlideDrawer.UnpackFont("fonts"));
        if (pdf is null)
        {
            return refusal == StageRefusals.Locked ? Locked : Damaged;
        }

        var (pages, length) = (new List<PdfPage>(), 0);
        for (var index = 0; index < pdf.Pages; index++)
        {
            if (pdf.Read(index) is not { } page)
            {
                return Damaged;
            }

            pages.Add(page);
            length += page.Lines.Sum(static it => it.Text.Length);
            if (length > 2 * StudyRules.TextCodePoints || pages.Count > StageLimits.MaxPages)
            {
                return TooLong;
            }
        }

        File.WriteAllText(Output, JsonSerializer.Serialize(pages));
        return 0;
    }
}
