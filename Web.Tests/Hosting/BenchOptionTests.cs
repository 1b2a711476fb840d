using Bench.Noon;

namespace Web.Tests.Hosting;

public sealed class BenchOptionTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("hub-bench-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_report_that_cannot_be_written_is_refused_before_the_run() =>
        Assert.All([".", "missing/noon.json", new string('n', 300)], name =>
            Assert.Equal(["--json must be a file that you may write, in a folder that exists."], ErrorsOf(name))
        );

    [Fact]
    public void The_check_keeps_an_earlier_report_and_leaves_no_file()
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "old.json"), "{}");

        Assert.Empty(ErrorsOf("old.json"));
        Assert.Empty(ErrorsOf("new.json"));
        Assert.Equal("{}", File.ReadAllText(Assert.Single(_folder.GetFiles()).FullName));
    }

    private IEnumerable<string> ErrorsOf(string name) =>
        NoonCommand
            .Create()
            .Parse(["--json", Path.Combine(_folder.FullName, name)])
            .Errors.Select(static error => error.Message);
}
