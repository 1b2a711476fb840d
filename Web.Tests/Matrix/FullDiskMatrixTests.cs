using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Asks every route that reads while the disk is full.</summary>
public sealed class FullDiskMatrixTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    /// <summary>These make the key that they show, except the last, which notes that the secretary has fetched the draft.</summary>
    private static readonly string[] StoreFirst =
    [
        "GET /api/admin/channels/push",
        "GET /api/admin/partners",
        "GET /api/me/phone/push",
        "GET /api/secretary-files/{id}/debrief.docx",
    ];

    public static TheoryData<string> Rows() =>
        new(
            Operation
                .All()
                .Where(static it =>
                    it.Reads && !it.NeedsEmptyHub && it.Path.StartsWith("/api/", StringComparison.Ordinal)
                )
                .Select(static it => it.Row)
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task A_read_is_answered_unless_the_audit_has_to_record_it(string row)
    {
        var (scene, caller) = await hubs.LetThroughAsync(row);
        var on = scene.Setting;
        var sending = scene.Prepare(on.Operation, on.GivenTo(caller));
        Verdict answer;
        await using (await FullDisk.FillAsync(on.Database))
        {
            answer = await sending.SendAsync(caller);
        }

        if (StoreFirst.Contains(row))
        {
            Assert.True(answer.Status == 200 || answer.Rule == "hub.disk-full", answer.Text);
        }
        else if (answer.Status >= 500)
        {
            var audited = await on.Database.First<long>($"select count(*) from audit");
            await sending.SendAsync(caller);
            Assert.Equal("hub.disk-full", answer.Rule);
            Assert.True(await on.Database.First<long>($"select count(*) from audit") > audited, "It is not audited.");
        }
    }
}
