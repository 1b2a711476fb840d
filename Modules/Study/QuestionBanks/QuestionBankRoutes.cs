namespace Modules.Study;

/// <summary>Reads questions from a table. It belongs to no optional part, because three of them have questions.</summary>
[Tags("Study.Import")]
[OpenToUnconfirmed]
internal sealed class QuestionBankRoutes : IRoutes
{
    private const long MaxFile = 4L << 20;

    public void Map(IEndpointRouteBuilder api) => api.MapLazyPost("/question-banks/read", Read).TakesTable();

    private static async Task<Answer<QuestionBank>> Read(HttpContext context, Acting acting) =>
        acting.Actor.Offices.All(static it => OutsideTree.IsOutside(it.Path))
            ? RightRefusals.OfficerOnly
            : await TableUpload.Take(
                context,
                MaxFile,
                StudyRefusals.QuestionFile,
                static (file, choices) => Task.FromResult<Answer<QuestionBank>>(QuestionBank.Read(file, choices)),
                CommonRefusals.TooLarge
            );
}
