using System.Text.RegularExpressions;
using Grains.Tests.Support;
using Platform.Core;

namespace Grains.Tests.Core;

/// <summary>A feature that keeps uploads says so, or another feature's rule might take them for unused.</summary>
public sealed partial class UploadUseTests(SqliteFixture fixture) : IClassFixture<SqliteFixture>
{
    /// <summary>Their uploads are declared in <c>Gatherings/Rooms</c>.</summary>
    private static readonly string[] PartsOfRooms = ["Gatherings/Chats", "Gatherings/Replay", "Gatherings/Stage"];

    [Fact]
    public void Every_purpose_is_declared_except_thumbnails_which_go_with_their_picture() =>
        Assert.Equal(
            [MediaPurpose.Thumb],
            Enum.GetValues<MediaPurpose>().Except(DeclaredUploads.All.SelectMany(static it => it.Purposes))
        );

    [Fact]
    public void Every_feature_that_takes_uploads_declares_them()
    {
        var taking = FeaturesThat(TakeUploads());

        Assert.Contains("Dues/Funds", taking);
        Assert.Empty(taking.Except(FeaturesThat(DeclareUploads())).Except(PartsOfRooms));
    }

    [Fact]
    public async Task Every_table_with_a_column_for_an_upload_is_a_declared_reference()
    {
        var tables = await fixture.Database.Query<string>(
            $"""
            select t.name from sqlite_master t
            where t.type = 'table' and t.name <> 'media' and (
                exists (select 1 from pragma_table_info(t.name) c where c.name in ('media', 'attachment', 'picture'))
                or exists (select 1 from pragma_foreign_key_list(t.name) k where k."table" = 'media'))
            """
        );
        var declared = DeclaredUploads
            .All.SelectMany(static it => it.References)
            .Select(static it => it.Shape.Named.Split(' ')[0]);

        Assert.Contains("meeting_paper", tables);
        Assert.Empty(tables.Except(declared));
    }

    private static HashSet<string> FeaturesThat(Regex code) =>
        [
            .. SourceFile
                .InFeatures()
                .Where(it => code.IsMatch(it.Text))
                .Select(static it => $"{it.Area}/{it.Name.Split('/')[2]}"),
        ];

    [GeneratedRegex(@"\b(NewMedia|IMediaOwner)\b")]
    private static partial Regex TakeUploads();

    [GeneratedRegex(@"\bIFeature,[^{]*\bIUploadUse\b")]
    private static partial Regex DeclareUploads();
}
