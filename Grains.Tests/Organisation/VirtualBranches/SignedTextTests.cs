using Grains.Tests.Support;
using Grains.VirtualBranches;

namespace Grains.Tests.Organisation;

public sealed class SignedTextTests(SqliteFixture database) : IClassFixture<SqliteFixture>
{
    [Fact]
    public async Task The_hash_that_is_signed_is_of_the_text_that_is_shown()
    {
        var texts = await new VirtualQueries(database.Database).Texts(TestDate.Now.AddYears(1));
        Assert.Equal([SignedText.Rules, SignedText.Pledge], texts.Select(static text => text.Document));
        Assert.All(texts, static text => Assert.Equal(SignedText.Hash(text.TextZh, text.TextEn), text.Sha256));
    }
}
