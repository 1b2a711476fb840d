using System.Globalization;

namespace Platform.Organisation;

/// <summary>What the member's devices share.</summary>
public sealed class OwnStateData(IGrainFactory grains) : IFeature, IComputedData
{
    public string Key => "own";

    public string Title => "各设备共用";

    public async Task<object?[][]> Rows(string member, CancellationToken cancellation) =>
        Rows(await grains.GetGrain<IOwnStateGrain>(member).Read());

    private static object?[][] Rows(OwnState own) =>
        [
            ["what", "place", "text", "at"],
            .. own.Drafts.Select(static draft =>
                new object?[] { "draft", draft.Place, draft.Text, draft.At.ToUnixTimeMilliseconds() }
            ),
            .. own.Muted.Select(static place => new object?[] { "muted", place, null, null }),
            .. own.Read.Select(static mark =>
                new object?[] { "read", mark.Place, mark.Seq.ToString(CultureInfo.InvariantCulture), null }
            ),
            ["points-seen", null, own.Points.ToString(CultureInfo.InvariantCulture), null],
        ];
}
